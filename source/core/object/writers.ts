import {getNonEmptyStringField, isApiObject, getStringField, type ApiObject} from './api-value.ts';
import type {FieldManagerEntry} from './stored-object.ts';

export const parseFieldManagerEntries = (metadata: ApiObject): readonly FieldManagerEntry[] => {
	const entries = metadata['managedFields'];
	return Array.isArray(entries)
		? entries.filter(isApiObject).map(entry => ({
			manager: getStringField(entry, 'manager') ?? '',
			operation: getStringField(entry, 'operation') ?? '',
			subresource: getNonEmptyStringField(entry, 'subresource'),
			time: getStringField(entry, 'time'),
		}))
		: [];
};
