export const capitalizeSentence = (text: string): string => text.slice(0, 1).toUpperCase() + text.slice(1);
