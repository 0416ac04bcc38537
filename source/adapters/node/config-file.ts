import path from 'node:path';
import {getXdgDirectory} from './xdg-folder.ts';

/** Returns `$XDG_CONFIG_HOME/helm-triage/config.yaml`, which defaults to `~/.config/helm-triage/config.yaml`. */
export const getDefaultConfigPath = (environment: Readonly<Record<string, string | undefined>>): string => path.join(getXdgDirectory(environment, 'XDG_CONFIG_HOME', '.config'), 'config.yaml');
