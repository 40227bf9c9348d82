// The addresses of the console. The API listens at them, and the console has a handler for each route.

export interface Address {
  /** A pattern as Fastify reads it. */
  readonly url: string;
  /** The size limit of a form at this address. Without it, the limit is that for an uploaded paper. */
  readonly maxBytes?: number;
  /** Set if the metrics must not count its requests. */
  readonly isSecret?: boolean;
  /** Set if a form may come from anywhere, because the address itself proves who sends it. */
  readonly takesAnyOrigin?: boolean;
}

/**
 * The page about everything that waits in all associations in which a browser is signed in. No association's id has a
 * hyphen, so this path can't be mistaken for an association's.
 */
export const myDayPath = '/my-day';

/** The link that `jointly setup` prints begins with this. The server's log leaves out all that follows `/enter/`. */
export const setupPath = '/enter/setup';

/** The link by which people ask to join begins with this. The association's id and a secret follow. */
export const joinPath = '/enter/join';

/** The path of the log's export within an association. The API streams it, and a page links to it. */
export const logExportPath = ['audit', 'export', 'log'] as const;

/** The path of an association's archive, which the API streams too. */
export const archivePath = ['people', 'leaving', 'archive'] as const;

/** The first route that fits a path answers it. */
export const routes = {
  // The page for a sealed bid. Two people each send a supplier one half of its link. The route is kept out of the
  // metrics, since the number or the duration of its requests could reveal that a supplier has bid.
  bid: [{ url: '/enter/bid/:invitedBy/:purchase/:half', isSecret: true }],
  // The form for a new association.
  setup: [{ url: `${setupPath}/:secret`, maxBytes: 16_384 }],
  // The form by which people ask to join, and the page on which they wait.
  join: [
    { url: `${joinPath}/:invitedBy/:secret`, maxBytes: 8_192 },
    { url: `${joinPath}/*`, maxBytes: 8_192 },
  ],
  signIn: [{ url: '/enter' }, { url: '/enter/:code' }, { url: '/' }],
  // Scripts and the icon.
  file: [{ url: '/look/:file' }],
  myDay: [{ url: myDayPath }],
  // Mail programs send a form there to stop mails.
  messageChoice: [{ url: '/my-messages/:address', takesAnyOrigin: true }],
  // The link in a text message.
  shortLink: [{ url: '/-/:of/:token' }],
  association: [
    { url: '/:association' },
    { url: '/:association/*' },
    // The bank's list of payments may have 20 MB. A little more is accepted, so that the page can say so.
    { url: '/:association/money/bank', maxBytes: 24 * 1_048_576 },
  ],
} as const satisfies Record<string, readonly Address[]>;

export type RouteName = keyof typeof routes;

const splitPath = (path: string): string[] => path.split('/').filter(Boolean);

/** The segments before the first parameter of each route's first address. */
const beginnings = Object.entries(routes).map(([name, [{ url }]]) => {
  const beforeParameters = url.replace(/:.*/, '');
  return { name: name as RouteName, fixed: splitPath(beforeParameters) };
});

/**
 * The route of a path, and the segments after its fixed beginning. Only the beginning counts, so that a link that
 * arrived cut off or with a slash at its end still leads to its page.
 */
export function matchRoute(path: string): { readonly name: RouteName; readonly rest: readonly string[] } {
  const segments = splitPath(path);
  if (segments.length === 0) return { name: 'signIn', rest: [] };
  for (const { name, fixed: fixedSegments } of beginnings) {
    const fits = fixedSegments.every((segment, index) => segment === segments[index]);
    if (fits) return { name, rest: segments.slice(fixedSegments.length) };
  }
  // The last route has no fixed beginning, so one always fits.
  throw new Error('No route fits the path.');
}
