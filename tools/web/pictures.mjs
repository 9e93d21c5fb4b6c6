// The pictures of the manual, made from real runs: node tools/web/pictures.mjs [BELLWETHER]
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { launch } from '../../tests/pages/browser.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
const program = relative(root, process.argv[2] ?? join(root, 'build/release/bellwether'));
const out = (name) => join(root, 'tools/web/pictures', name);

const folder = mkdtempSync(join(tmpdir(), 'bellwether-pictures-'));

/** A file with the first scenario of a page of the manual. */
function scenarioOf(page) {
  const markdown = readFileSync(join(root, 'tools/docs', page), 'utf8');
  const [, text, name] = /```yaml\n(# \/tmp\/(\S+)\n.*?)```/s.exec(markdown);
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

/** What is in a picture: a run, the part of its page's link that says what to look at, and how large it is. */
const PICTURES = [
  { name: 'playground', look: '', width: 1400, height: 800, both: true },
  {
    name: 'takeover',
    scenario: 'scenarios/leader-crash.yaml',
    look: '#view=11895000000..11945000000',
    width: 1280,
    height: 720,
    both: true,
  },
  { name: 'violation', scenario: 'scenarios/split-brain.yaml', look: '', width: 1280, height: 800 },
  { name: 'logs', look: '', width: 1366, height: 768, tour: 'How a quorum fences a bully', steps: 1 },
  { name: 'city', scenario: 'scenarios/city/city.yaml', look: '', width: 1280, height: 860, crash: 'car3/1' },
  {
    name: 'study',
    scenario: 'scenarios/studies/phi-threshold.yaml',
    seeds: '1..30',
    look: '',
    width: 1280,
    height: 640,
  },
  {
    name: 'phi',
    scenario: scenarioOf('failure-detector.md'),
    look: '#view=8000000000..17000000000&tab=phi',
    width: 1280,
    height: 760,
    clip: { x: 0, y: 148, width: 909, height: 612 },
  },
];

async function followTour(page, { tour, steps }) {
  await page.getByText('Tours').click();
  for (const button of [tour, ...Array(steps).fill('Next')]) {
    await page.getByRole('button', { name: button }).click();
    await page.waitForSelector('.status[data-busy=false]');
  }
}

async function shoot(browser, picture) {
  const report = picture.scenario ? join(folder, `${picture.name}.html`) : join(root, 'scenarios/playground.html');
  const seeds = picture.seeds ? ['--seeds', picture.seeds] : [];
  const run = ['run', picture.scenario, ...seeds, '--report', report];
  if (picture.scenario) execFileSync(program, run, { cwd: root });
  for (const scheme of picture.both ? ['light', 'dark'] : ['light']) {
    const viewport = { width: picture.width, height: picture.height };
    const page = await browser.newPage({ viewport, colorScheme: scheme });
    await page.goto(`file://${report}${picture.look}`);
    await page.waitForSelector(picture.seeds ? 'svg' : 'canvas');
    if (picture.crash) await page.selectOption('.city select', picture.crash), await page.fill('.city input', '23.5');
    if (picture.tour) await followTour(page, picture);
    await page.waitForTimeout(500); // a picture is drawn in the next frames
    await page.screenshot({ path: out(`${picture.name}${scheme === 'dark' ? '-dark' : ''}.png`), clip: picture.clip });
    await page.close();
  }
}

/** A group of three with a city, half a minute after its start. */
async function shootLive(browser) {
  const city = spawn(join(root, program), ['city']);
  try {
    const page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
    await page.goto(/http:\S+/.exec(await once(city.stdout, 'data'))[0]);
    await page.waitForTimeout(31_000);
    await page.screenshot({ path: out('live.png') });
  } finally {
    city.kill();
  }
}

const browser = await launch();
try {
  for (const picture of PICTURES) await shoot(browser, picture);
  await shootLive(browser);
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}
