/** The build makes this entry point one file that has only `triage` (scripts/quick-bundle.ts). */
export {main} from './main.ts';
