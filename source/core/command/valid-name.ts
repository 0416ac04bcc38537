const releaseNamePattern = /^[0-9a-z](?:[\-0-9a-z]*[0-9a-z])?(?:\.[0-9a-z](?:[\-0-9a-z]*[0-9a-z])?)*$/v;

/**
 * Applies Helm's release name rules (`pkg/chartutil/validate_name.go`). Checked before running any command, so that a
 * name read from the cluster cannot be parsed as a flag.
 */
export const isValidReleaseName = (name: string): boolean => name.length <= 53 && releaseNamePattern.test(name);
