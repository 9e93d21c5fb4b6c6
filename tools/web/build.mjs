// Makes each page as one file with all that it needs inside. With --check it only compares them with the files that are
// there. The playground keeps the engine that it has, unless $ENGINE names another (see engine/build).
import { readFileSync, writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { build } from 'vite';
import { viteSingleFile } from 'vite-plugin-singlefile';

const PLAYGROUND = '../../scenarios/playground.html';
const ENGINE = /(?<=id="engine">)[^<]*/;

async function bundle(input) {
  const { output } = await build({
    logLevel: 'warn',
    plugins: [viteSingleFile()],
    build: { target: 'es2022', write: false, modulePreload: { polyfill: false }, rollupOptions: { input } },
    esbuild: { legalComments: 'eof' },
  });
  return output.find(({ fileName }) => fileName === input).source;
}

const engine = process.env.ENGINE
  ? gzipSync(readFileSync(process.env.ENGINE), { level: 9 }).toString('base64')
  : ENGINE.exec(readFileSync(PLAYGROUND, 'utf8'))[0];

for (const [file, text] of [
  [PLAYGROUND, (await bundle('playground.html')).replace(ENGINE, engine)],
  ['dist/live.html', await bundle('live.html')],
]) {
  if (readFileSync(file, 'utf8') === text) continue;
  if (process.argv.includes('--check')) {
    console.error(`${file} is not what its sources make; run \`npm run build\` in tools/web`);
    process.exitCode = 1;
  } else writeFileSync(file, text);
}
