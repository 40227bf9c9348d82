import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { style } from './style';

const icon = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><path d="M4 2v20h16V2" fill="none" stroke="#12312b" stroke-width="3"/><path d="M5.500 11h13v9.500h-13z" fill="#f7b733"/></svg>`;

const builtScript = (name: string): string => readFileSync(join(__dirname, '../../browser', `${name}.js`), 'utf8');

const files = {
  style: [style, 'text/css; charset=utf-8', 'css'],
  icon: [icon, 'image/svg+xml', 'svg'],
  script: [builtScript('script'), 'text/javascript; charset=utf-8', 'js'],
  download: [builtScript('download'), 'text/javascript; charset=utf-8', 'js'],
} as const;

const byPath = new Map<string, Response>();

/** The addresses of the files. A name contains the hash of the content, so that browsers can keep the file forever. */
export const assets = Object.fromEntries(
  Object.entries(files).map(([name, [text, type, ending]]) => {
    const path = `/look/${name}-${createHash('sha256').update(text).digest('hex').slice(0, 8)}.${ending}`;
    const headers = { 'content-type': type, 'cache-control': 'public, max-age=31536000, immutable' };
    byPath.set(path, new Response(text, { headers }));
    return [name, path];
  }),
) as Readonly<Record<keyof typeof files, string>>;

/** A browser with this cookie was told to fetch the present style sheet. */
export const styleCookie = `style=${assets.style}; Path=/; Max-Age=31536000; HttpOnly; SameSite=Lax`;

/**
 * The service worker keeps its name, since browsers check this address for a new version. Without the header
 * `service-worker-allowed`, it would only work for pages below `/look/`.
 */
byPath.set(
  '/look/worker.js',
  new Response(builtScript('worker'), {
    headers: {
      'content-type': 'text/javascript; charset=utf-8',
      'cache-control': 'no-cache',
      'service-worker-allowed': '/',
    },
  }),
);

/** The page that verifies an export. It is a file to keep, and never runs as a page of this server. */
export const verifierPath = '/look/jointly-verifier.html';

const verifier = (): Response =>
  new Response(readFileSync(join(__dirname, '../../../verifier/jointly-verifier.html')), {
    headers: {
      'content-type': 'text/html; charset=utf-8',
      'content-disposition': 'attachment',
      'cache-control': 'no-cache',
    },
  });

/** While servers are updated, a page can ask for the style sheet of another version. It gets this one, for once. */
const otherStyle = (path: string): Response | undefined =>
  path.startsWith('/look/style-') ? new Response(style, { headers: { 'content-type': files.style[1] } }) : undefined;

export const asset = (path: string): Response | undefined =>
  path === verifierPath ? verifier() : (byPath.get(path)?.clone() ?? otherStyle(path));
