import type {ErrorSignature} from '../types.ts';
import {errorDepths, defineErrorSignature, helmErrorPattern} from './fragment.ts';

/**
 * Resource and field ownership errors (`pkg/action/validate.go` and `pkg/kube/client.go`; verified on Helm 3.22.0 and
 * 4.3.1).
 */
export const ownershipErrorSignatures: readonly ErrorSignature[] = [
	defineErrorSignature('ownership-refused', errorDepths.owner, [
		'cannot be imported into the current release',
		'invalid ownership metadata',
		'label validation error:',
		'annotation validation error:',
		'wasn\'t defined in the previous release',
	]),
	defineErrorSignature('ownership-refused', errorDepths.owner, ['existing resource conflict:'], {needs: /existing\s+resource\s+conflict:\s+(?:kind|namespace):/v}),
	// The resource was created after Helm's ownership check, or is cluster-scoped. The error does not mention ownership
	// metadata in these cases.
	defineErrorSignature('ownership-refused', errorDepths.schema, ['already exists'], {
		confidence: 'likely',
		needs: /(?:failed\s+to\s+create\s+resource|FAILED|"\s+failed):\s+(?:1\s+error\s+occurred:\s+\*\s+)?(?!jobs\.batch)[a-z][\-.0-9a-z]{1,253}\s+"(?!sh\.helm\.release)[^"]{1,253}"\s+already\s+exists/v,
		alternatives: ['mixed-writers', 'hook-leftover'],
	}),
	defineErrorSignature('apply-conflict', errorDepths.owner, ['apply failed with', 'conflict occurred while applying object'], {needs: /\b[Aa]pply\s+failed\s+with\s+\d{1,6}\s+conflicts?\b|conflict\s+occurred\s+while\s+applying/v}),
	defineErrorSignature('apply-conflict', errorDepths.schema, ['conflicts with', 'conflict with'], {needs: /\bconflicts?\s+with\s+"[^"]{1,253}"(?:\s+with\s+subresource\s+"\w{1,60}")?(?:\s+using\s+\S{1,253})?:\s*(?:-\s*)?\./v}),
	defineErrorSignature('apply-conflict', errorDepths.owner, ['server-side apply not available on the server'], {confidence: 'likely', alternatives: ['cluster-blocks']}),
	defineErrorSignature('stolen-object', errorDepths.owner, ['not owned by this release'], {needs: /skipping\s+delete\s+of\s+resource\s+not\s+owned|not\s+deleted\s+because\s+they\s+are\s+not\s+owned/v}),
	// Concurrent writers, or flags from a different major version of Helm.
	defineErrorSignature('mixed-writers', errorDepths.ledger, ['operation cannot be fulfilled on', 'the object has been modified; please apply your changes'], {confidence: 'likely', unless: /\bleases\.coordination|Reconciler\s+error|\brequeu/v, alternatives: ['cluster-blocks']}),
	defineErrorSignature('mixed-writers', errorDepths.template, ['with the name'], {confidence: 'likely', needs: /\bno\s+[A-Z]\w{1,62}\s+with\s+the\s+name\s+"[^"]{1,253}"\s+found/v, alternatives: ['objects-deleted-by-upgrade']}),
	defineErrorSignature('mixed-writers', errorDepths.permissions, ['error looking up service account'], {confidence: 'likely', alternatives: ['not-ready']}),
	defineErrorSignature('mixed-writers', errorDepths.template, ['object not found, skipping delete'], {confidence: 'likely', needs: /cleaning\s+up|unable\s+to\s+cleanup/v}),
	defineErrorSignature('mixed-writers', errorDepths.template, [
		'forceconflicts enabled when serversideapply disabled',
		'cannot use server-side apply and force replace together',
		'cannot use force conflicts and force replace together',
		'invalid/unknown release server-side apply method',
		'invalid wait input',
	]),
	defineErrorSignature('mixed-writers', errorDepths.template, ['none of the others can be'], {needs: /in\s+the\s+group\s+\[[^\[\]]{0,200}\b(?:force|atomic|rollback-on-failure|server-side|wait)\b/v}),
	defineErrorSignature('mixed-writers', errorDepths.template, ['unknown flag: --'], {
		confidence: 'likely',
		needs: /unknown\s+flag:\s+--(?:all|atomic|force|force-conflicts|force-replace|server-side|rollback-on-failure|recreate-pods|take-ownership|description|show-desc|show-resources|show-rollback-revision|hide-notes|hide-secret|reset-then-reuse-values|keep-history|wait|wait-for-jobs|history-max|cleanup-on-fail)\b/v,
		unless: /error:\s+unknown|\bkubectl\b/v,
	}),
	defineErrorSignature('mixed-writers', errorDepths.template, ['unknown shorthand flag: \'a\''], {confidence: 'likely', needs: /unknown\s+shorthand\s+flag:\s+"a"\s+in\s+-a/v, unless: /error:\s+unknown|\bkubectl\b/v}),
	defineErrorSignature('mixed-writers', errorDepths.template, ['invalid argument'], {confidence: 'likely', needs: /invalid\s+argument\s+"[^"]{0,60}"\s+for\s+"--(?:wait|server-side|dry-run|force|atomic)"\s+flag/v, unless: helmErrorPattern}),
];
