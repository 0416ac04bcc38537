import {expect, it} from 'vitest';
import {main} from '../../source/cli/main.ts';
import {createHost} from '../cli/host.ts';
import {startFaultProxy} from './harness/fault-proxy.ts';
import {inTrial} from './harness/start-trial.ts';
import {chart, until} from './harness/trial.ts';

it(
	"follows another client's install through denied reads, a restart, throttling and expired watches",
	inTrial(async trial => {
		const proxy = await startFaultProxy(trial);
		const {host, written} = createHost({environment: {HOME: trial.home, XDG_STATE_HOME: trial.home}});
		const see = async (text: string) => until(text, async () => written.stdout.includes(text), 120);
		const watching = main(['watch', 'web', '--watch-for=2m', `--kubeconfig=${proxy.kubeconfig}`], host);
		await see('Following web');

		proxy.setFault(url => (/\/(?:pods|events)\b/v.test(url) && !url.includes('watch=') ? 403 : null));
		trial.startHelm(4, ['install', 'web', chart('fixable'), '--set=memory=64Mi', '--wait']);
		await see('pods could not be read');
		await proxy.stop();
		await see('Cannot read the release; retrying.');

		const throttled = new Set<string>();
		proxy.setFault(url => {
			const isFirstTry = !throttled.has(url);
			throttled.add(url);
			return url.includes('watch=') ? 410 : isFirstTry ? 429 : null;
		});
		await proxy.start();
		await see('Cause: Deployment/web keeps crashing');

		await trial.helm(4, ['uninstall', 'web']);
		expect(await watching).toBe(3);
		expect(written.stdout).toMatch(/from before the uninstall:\n.*Deployment\/web keeps crashing/v);
	}),
);
