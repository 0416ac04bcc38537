export {choice, optionalChoice, valued, yes} from '../../core/command/flags.ts';
