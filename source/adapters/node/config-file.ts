import path from 'node:path';
import {xdgFolder} from './xdg-folder.ts';

/** Returns `$XDG_CONFIG_HOME/helm-triage/config.yaml`, which defaults to `~/.config/helm-triage/config.yaml`. */
export const defaultConfigFile = (environment: Readonly<Record<string, string | undefined>>): string => path.join(xdgFolder(environment, 'XDG_CONFIG_HOME', '.config'), 'config.yaml');
