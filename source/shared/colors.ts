/**
 * A theme's yellow and cyan are faint on white, and few terminals announce their background. These entries of the
 * 256-color table are legible on both black and white.
 */
export const fixedColors = {amber: 136, blue: 32} as const;
