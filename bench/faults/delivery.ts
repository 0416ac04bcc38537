/** How a mutation reaches the cluster. */
import type {Application} from './applications.ts';
import {createRandom} from './random.ts';

/** The second release is the one that the triaged release calls. */
export const deliveries = ['upgrade', 'edit', 'second-release-upgrade', 'second-release-edit'] as const;

export type Delivery = (typeof deliveries)[number];

export const isManual = (delivery: Delivery): boolean => delivery === 'edit' || delivery === 'second-release-edit';

/** Returns undefined if the application has no such release. */
export const findMutatedRelease = ({name, releases}: Application, delivery: Delivery): string | undefined =>
	delivery === 'upgrade' || delivery === 'edit' ? name : Object.keys(releases).find(release => release !== name);

/** Every delivery that the application allows is equally likely. */
export const drawDelivery = (application: Application, seed: string): Delivery =>
	createRandom(`${seed} delivery`).pick(
		deliveries.filter(delivery => findMutatedRelease(application, delivery) !== undefined),
	);
