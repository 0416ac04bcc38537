import {safeText, safeLiteral, type SafeText} from '../../core/text/shown.ts';
import {fitToWidth, takeLeadingColumns, getDisplayWidth} from '../../core/text/width.ts';

const namespaceEllipsis = safeLiteral('…');

/** Fits `NAMESPACE/NAME` to the given width, truncating the namespace first. */
export const fitQualifiedName = (namespace: SafeText | null, name: SafeText, columns: number): SafeText => {
	const fullName = namespace === null ? name : safeText`${namespace}/${name}`;
	if (namespace === null || getDisplayWidth(fullName) <= columns) {
		return fitToWidth(fullName, columns);
	}

	const namespaceWidth = columns - getDisplayWidth(name) - 2;
	return fitToWidth(safeText`${namespaceWidth < 3 ? safeLiteral('') : takeLeadingColumns(namespace, namespaceWidth)}${namespaceEllipsis}/${name}`, columns);
};
