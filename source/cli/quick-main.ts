/** The build makes this entry point one file that has only the quick commands (scripts/quick-bundle.ts). */
export {main} from './main.ts';
