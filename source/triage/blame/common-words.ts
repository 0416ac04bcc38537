import {parseWordSet} from '../../redact/secret-names.ts';

/** Words that are common in both errors and configuration, so that sharing one means nothing. */
export const commonWords = parseWordSet(`
	an as at be by do id if in is it no of on or so to up ms
	the and for not with from this that are was has use set get all any can yes off true false null none nil info debug
	warn warning notice error errors err fatal failed fail log level msg message name value key type file line path data
	config conf configuration default server service http https tcp app main usr bin lib etc var tmp spec env args
	command exec exit start starting run running version invalid unknown enabled enable time timeout local probe container utc gmt
`);
