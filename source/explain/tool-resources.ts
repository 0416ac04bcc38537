/** Terraform and Pulumi install any release that is not in their state, and fail if it exists. */
import {sliceSegments, type SegmentBuffer} from './scan.ts';
import type {LogSegment, ReleaseHint, ToolResource} from './types.ts';
import type {LogMessage} from './unwrap.ts';

/** Both tools name the resource within this many lines of its error. */
const maxDistance = 8;

/** Example: `with module.shop.helm_release.web,`. */
const terraformAddressPattern = /^with\s+((?:module\.[\w"\-.[\]]{1,200}\.)?helm_release\.[\w"\-.[\]]{1,200}),$/u;

/** Example: `on main.tf line 3, in resource "helm_release" "web":`. It does not name the module. */
const terraformBlockPattern = /in resource "helm_release" "([\w-]+)"/u;

/** Examples: `kubernetes:helm.sh/v3:Release (web):`, `web (kubernetes:helm.sh:Release)`. */
const pulumiPattern =
	/kubernetes:helm\.sh(?:\/v3)?:Release\s+\(?(\w[\w.-]*)|^(\w[\w.-]*) \(kubernetes:helm\.sh(?:\/v3)?:Release\)/u;

const findName = (lines: readonly LogSegment[], pattern: RegExp): string | undefined =>
	lines.flatMap(({text}) => pattern.exec(text)?.slice(1) ?? []).find(Boolean);

export const findTerraformAddress = (segments: SegmentBuffer, errorEnd: number): string | undefined =>
	findName(sliceSegments(segments, errorEnd, errorEnd + maxDistance), terraformAddressPattern);

export function findToolResource(segments: SegmentBuffer, {first, last}: LogMessage): ToolResource | undefined {
	const address = findTerraformAddress(segments, last);
	const block = findName(sliceSegments(segments, last, last + maxDistance), terraformBlockPattern);
	if (address !== undefined || block !== undefined) {
		return {tool: 'terraform', name: address ?? `helm_release.${block}`};
	}

	const name = findName(sliceSegments(segments, first - maxDistance, last + 1).toReversed(), pulumiPattern);
	return name === undefined ? undefined : {tool: 'pulumi', name};
}

/** The name of the resource need not be that of the release, so what is not known stays a placeholder. */
export function buildImportCommand({tool, name}: ToolResource, {namespace, release}: ReleaseHint): readonly string[] {
	const id = `${namespace ?? 'NAMESPACE'}/${release ?? 'RELEASE'}`;
	return tool === 'terraform'
		? [tool, 'import', name, id]
		: [tool, 'import', 'kubernetes:helm.sh/v3:Release', name, id];
}
