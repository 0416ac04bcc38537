import type {ReleaseStore} from '../../ports/ledger-store.ts';

/** Wraps a store so that it lists only the records of one storage driver. */
export const filterDriver = (store: ReleaseStore, driver: 'secret' | 'configmap'): ReleaseStore => {
	const filterListing = <T extends {readonly objects: ReadonlyArray<{readonly driver: string}>}>(listing: T): T => ({...listing, objects: listing.objects.filter(object => object.driver === driver)});
	return {
		...store,
		async * list(scope, signal) {
			const steps = store.list(scope, signal);
			for (;;) {
				const step = await steps.next();
				if (step.done === true) {
					return step.value.ok ? {ok: true, value: filterListing(step.value.value)} : step.value;
				}

				yield step.value.kind === 'partial' ? {kind: 'partial', value: filterListing(step.value.value)} : step.value;
			}
		},
	};
};
