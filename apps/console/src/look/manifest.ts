// The web app manifest, with which a browser puts an association on the home screen.
import type { MemberVisit } from '../visit';
import { brandColour } from './app-icon';
import { iconPath } from './assets';

/** The manifest's path within an association. It has the association's name, so it needs a session. */
export const manifestName = 'app.webmanifest';

const icons = [192, 512].flatMap((size) =>
  ['any', 'maskable'].map((purpose) => ({ src: iconPath(size), sizes: `${size}x${size}`, type: 'image/png', purpose })),
);

export function manifestResponse({ who, t, linkAs }: MemberVisit): Response {
  const home = linkAs(undefined);
  const manifest = {
    id: home,
    name: who.association?.name ?? 'Jointly',
    lang: t.language,
    start_url: home,
    // The pages to sign in lie outside the association's path, and have to open in the app too.
    scope: '/',
    display: 'standalone',
    theme_color: brandColour,
    background_color: brandColour,
    icons,
  };
  const headers = {
    'content-type': 'application/manifest+json',
    'cache-control': 'private, max-age=3600',
    'x-content-type-options': 'nosniff',
  };
  return new Response(JSON.stringify(manifest), { headers });
}
