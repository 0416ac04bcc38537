import {describe, expect, it} from 'vitest';
import {resolveManifestObjects} from '../../source/manifest/objects.ts';
import {splitManifest} from '../../source/manifest/split.ts';
import {parseObjectDump} from '../../source/release/input/read-objects.ts';
import {decodeRecord} from '../../source/release/record/decode-record.ts';
import type {JsonValue} from '../../source/shared/json.ts';
import type {KeyCommand} from '../../source/tui/keys/table.ts';
import {getActiveBindings} from '../../source/tui/root/state.ts';
import {findLeaks} from '../support/secrets/leaks.ts';
import {plantedOutput} from '../support/secrets/manifest.ts';
import {plantedObject} from '../support/secrets/release.ts';
import {planVerdict, screen} from '../support/ui/conditions.ts';
import {demoSession} from '../support/ui/demo-session.ts';
import {open, type Driver} from '../support/ui/drive.ts';

const planted = ['superseded', 'failed'].map(
	(status, index) =>
		parseObjectDump(JSON.stringify(plantedObject({version: index + 2, status})), 'planted').records[0]!,
);

/** Live resources of the release with planted secrets. Some values have drifted, including secret ones. */
const plantedLive = planted.slice(-1).flatMap(record => {
	const release = decodeRecord(record, {maxBytes: 1_000_000}).release!;
	return resolveManifestObjects(splitManifest(release.manifest), 'payments', null).map(
		({apiVersion, kind, namespace, name, document: {value}}) => {
			const text = JSON.stringify(value)
				.replace(/"replicas":\d+/v, '"replicas":7')
				.replaceAll(/("(?:password|token)":")/giv, '$1x');
			return {apiVersion, kind, namespace, name, value: JSON.parse(text) as JsonValue};
		},
	);
});

const tabs: ReadonlyArray<readonly [KeyCommand, string]> = [
	['tab-history', 'WHEN'],
	['tab-drift', '→ live'],
	['tab-live', 'RESTARTS'],
	['tab-record', 'Values of'],
	['all', 'Computed values'],
	['next-part', 'Manifest of'],
	['next-part', 'Hooks of'],
	['next-part', 'Order of'],
	['next-part', 'Notes of'],
	['next-part', 'Chart files of'],
	['next-part', 'JSON of'],
	['next-part', 'Metadata of'],
];

/** Where it cannot scroll, the same key opens the logs. */
async function canScrollSideways(ui: Driver): Promise<boolean> {
	let canScroll = false;
	await ui.see({
		name: 'the keys',
		isMet(root) {
			canScroll = getActiveBindings(root).some(({verb, unavailable}) => verb === 'right' && unavailable === null);
			return true;
		},
	});
	return canScroll;
}

/** Scrolls through the whole pane, vertically and horizontally, with and without wrapping. */
const scrollThroughPane = async (ui: Driver, pages = 20): Promise<void> => {
	for (let page = 0; page < pages; page++) {
		ui.press('page-down');
		await ui.frame();
	}

	for (let step = (await canScrollSideways(ui)) ? 8 : 0; step > 0; step--) {
		ui.press('right');
	}

	await ui.frame();
	ui.press('wrap', 'first');
	await ui.frame();
	for (let page = 0; page < pages; page++) {
		ui.press('page-down');
		await ui.frame();
	}
};

/** Moves down the Drift tab to the heading of a resource that has not been visited, and returns its name. */
const selectNextDriftResource = async (ui: Driver, visited: ReadonlySet<string>): Promise<string> => {
	for (let line = 0; line < 50; line++) {
		const name = /^▸ [✔▲✖◆] (\S+)/mv.exec(await ui.frame())?.[1];
		if (name !== undefined && !visited.has(name)) {
			return name;
		}

		ui.press('down');
	}

	throw new Error(`No resource follows ${[...visited].join(', ')}; the screen shows:\n${await ui.frame()}`);
};

describe('redaction in the UI', () => {
	it('never writes a secret to the terminal on any screen', async () => {
		const {session, clock} = await demoSession({}, scenario => ({
			...scenario,
			records: [...scenario.records, ...planted],
			objects: [...scenario.objects, ...plantedLive],
		}));
		const {helm} = session;
		const ui = open(
			{
				...session,
				// Helm's output contains secrets too.
				helm:
					helm === null
						? null
						: {
								...helm,
								async *run(arguments_, signal) {
									yield* plantedOutput;
									return yield* helm.run(arguments_, signal);
								},
							},
			},
			{size: {columns: 120, rows: 30}},
		);
		try {
			await ui.see('payments/planted');
			ui.press('filter');
			ui.type('planted\r');
			await ui.see('1 of ', 'payments/planted');
			ui.press('open');
			await ui.see('Options');
			await scrollThroughPane(ui);
			for (const [command, heading] of tabs) {
				ui.press(command);
				await ui.see(heading);
				await scrollThroughPane(ui);
			}

			ui.press('tab-live', 'fold', 'first');
			for (const _ of plantedLive) {
				ui.press('open');
				await ui.see(screen('yaml'), 'managedFields');
				await scrollThroughPane(ui, 3);
				ui.press('back');
				await ui.see('RESTARTS');
				ui.press('down');
			}

			// Covers both the side-by-side and the unified YAML diff.
			for (const columns of [120, 80]) {
				ui.resize({columns, rows: 30});
				ui.press('tab-drift');
				await ui.see('→ live');
				ui.press('all', 'first');
				await scrollThroughPane(ui);
				ui.press('first');
				const visited = new Set<string>();
				for (const _ of plantedLive) {
					visited.add(await selectNextDriftResource(ui, visited));
					ui.press('yaml');
					await ui.see('Drift: - ');
					await scrollThroughPane(ui, 3);
					ui.press('back');
					await ui.see('→ live');
					ui.press('fold');
				}

				ui.press('all');
			}

			ui.resize({columns: 120, rows: 30});
			ui.press('tab-history', 'first', 'mark', 'down', 'mark');
			await ui.see('Revision 2 → 3');
			await scrollThroughPane(ui);
			ui.press('all');
			await scrollThroughPane(ui);
			ui.press('back');
			await ui.see('WHEN');
			ui.press('tab-history', 'first', 'down', 'rollback');
			await ui.see(planVerdict('stop'));
			await scrollThroughPane(ui);
			ui.press('all', 'first');
			await scrollThroughPane(ui);
			ui.press('first', 'acknowledge');
			await ui.see(planVerdict('go'));
			ui.type('rplanted\r');
			await ui.see('◷ run helm rollback');
			await ui.frame();
			await clock.pass(20_000);
			await ui.see('Before', 'After');
			await ui.frame();
		} finally {
			await ui.close();
		}

		const written = ui.terminal.written();
		expect(written).toContain('planted');
		expect(findLeaks(written)).toEqual([]);
	}, 240_000);
});
