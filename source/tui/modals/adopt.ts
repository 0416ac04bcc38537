import {createAdoptRequest} from '../../actions/adopt/action.ts';
import {validateCommandTarget} from '../../helm/command.ts';
import {parseReleaseAddress} from '../../release/address.ts';
import {fail, ok} from '../../shared/result.ts';
import type {ReleaseName} from '../state/effect.ts';
import {openPlanFor} from '../state/intent.ts';
import {createFormModal, type Form} from './form.tsx';

const submitAdoption: Form['submit'] = ([resources = '', manifest = '', log = '', target = '']) => {
	if (resources + manifest + log === '') {
		return fail('usage', 'Enter a resource, a manifest file or a log file.');
	}

	if ([manifest, log].some(path => path === '-' || path === '/dev/stdin')) {
		return fail('usage', 'The UI cannot read standard input.', 'Enter the path of a file.');
	}

	const release = parseReleaseAddress(target);
	const invalid = validateCommandTarget({release: release.name, namespace: release.namespace, context: null});
	if (invalid !== null) {
		return fail('usage', `Enter the release as NAMESPACE/NAME${target.includes('/') ? `: ${invalid}` : ''}.`);
	}

	const request = createAdoptRequest({
		objects: resources.match(/\S+/gu) ?? [],
		manifest: manifest || null,
		log: log || null,
		direction: 'adopt',
		keep: false,
	});
	return request.ok ? ok(openPlanFor(release, request.value)) : request;
};

/** The release is editable, because a first install that fails on ownership leaves no release to select. */
export const adoptModal = createFormModal('adopt', ({release}: {readonly release: ReleaseName | null}): Form => ({
	title: 'Adopt existing resources into a release',
	fields: [
		{
			label: 'Resources',
			value: '',
			help: 'Such as deployment/web, with spaces between resources. Or leave this empty and enter a file below.',
		},
		{
			label: 'Manifest file',
			value: '',
			help: 'The output of helm template. Selects every resource in it that already exists.',
		},
		{
			label: 'Log file',
			value: '',
			help: 'Helm or CI output. Selects the resources rejected for "invalid ownership metadata".',
		},
		{
			label: 'Release',
			value: [release?.namespace, release?.name].filter(Boolean).join('/'),
			help: 'NAMESPACE/NAME. The release does not have to be installed yet. Press ctrl-u to clear.',
		},
	],
	submit: submitAdoption,
}));
