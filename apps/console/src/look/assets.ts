import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { once } from 'es-toolkit';
import { drawIcon } from './app-icon';
import { style } from './style';

const icon = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><path d="M4 2v20h16V2" fill="none" stroke="#12312b" stroke-width="3"/><path d="M5.500 11h13v9.500h-13z" fill="#f7b733"/></svg>`;

const builtScript = (name: string): string => readFileSync(join(__dirname, '../../browser', `${name}.js`), 'utf8');

const inOwnScope = (name: string): string => `(()=>{${builtScript(name)}})();`;

/** Joins scripts, which run only if the script `support` has found all that they need. */
const ifSupported = (...names: string[]): string =>
  `if(document.documentElement.hasAttribute('data-scripted')){${names.map(inOwnScope).join('')}}`;

/**
 * `background` follows the links that the scripts before it change or handle. `notifications` comes last, since it fails
 * in a browser that lets pages store nothing.
 */
const pageScript =
  inOwnScope('support') +
  ifSupported('submitter', 'figures', 'menus', 'preview', 'rows', 'shortcuts', 'ticks', 'background', 'notifications');

const styleType = 'text/css; charset=utf-8';
const scriptType = 'text/javascript; charset=utf-8';

const responsesByPath = new Map<string, Response>();

/** Serves a file, and returns its address. The address has a hash of the content, so browsers can cache it forever. */
function publish(name: string, extension: string, type: string, content: string): string {
  const hash = createHash('sha256').update(content).digest('hex').slice(0, 8);
  const path = `/look/${name}-${hash}.${extension}`;
  const headers = { 'content-type': type, 'cache-control': 'public, max-age=31536000, immutable' };
  responsesByPath.set(path, new Response(content, { headers }));
  return path;
}

/** The addresses of the files that pages load. */
export const assets = {
  style: publish('style', 'css', styleType, style),
  icon: publish('icon', 'svg', 'image/svg+xml', icon),
  script: publish('script', 'js', scriptType, pageScript),
  download: publish('download', 'js', scriptType, ifSupported('download')),
} as const;

/**
 * A browser's first page contains the style sheet, and sets this cookie. The cookie tells the server that the browser
 * has been told to fetch this version of the style sheet, so later pages only link to it.
 */
export const styleCookie = `style=${assets.style}; Path=/; Max-Age=31536000; HttpOnly; SameSite=Lax`;

/**
 * The service worker keeps its name, since browsers check this address for a new version. Without the header
 * `service-worker-allowed`, it would only work for pages below `/look/`.
 */
responsesByPath.set(
  '/look/worker.js',
  new Response(builtScript('worker'), {
    headers: {
      'content-type': scriptType,
      'cache-control': 'no-cache',
      'service-worker-allowed': '/',
    },
  }),
);

/** The path of the HTML file that verifies an export offline. Browsers download it, and don't open it as a page. */
export const verifierPath = '/look/jointly-verifier.html';

const verifier = (): Response =>
  new Response(readFileSync(join(__dirname, '../../../verifier/jointly-verifier.html')), {
    headers: {
      'content-type': 'text/html; charset=utf-8',
      'content-disposition': 'attachment',
      'cache-control': 'no-cache',
    },
  });

/** Installed apps and the service worker keep the addresses of these icons, so they have no hash. */
export const iconPath = (size: number): string => `/look/icon-${size}.png`;

/** An iPhone takes the icon of 180 pixels. */
const drawingsByPath = new Map([
  ...[180, 192, 512].map((size) => [iconPath(size), once(() => drawIcon(size))] as const),
  ['/look/badge.png', once(() => drawIcon(96, true))],
]);

function appIcon(path: string): Response | undefined {
  const headers = { 'content-type': 'image/png', 'cache-control': 'public, max-age=604800' };
  const draw = drawingsByPath.get(path);
  return draw && new Response(new Uint8Array(draw()), { headers });
}

/** During an update, a page can ask for another version's style sheet. It gets this version's sheet, uncached. */
const otherStyle = (path: string): Response | undefined =>
  path.startsWith('/look/style-') ? new Response(style, { headers: { 'content-type': styleType } }) : undefined;

/** Returns the file at a path below `/look/`, or undefined if there is none. */
export const asset = (path: string): Response | undefined =>
  path === verifierPath ? verifier() : (responsesByPath.get(path)?.clone() ?? otherStyle(path) ?? appIcon(path));
