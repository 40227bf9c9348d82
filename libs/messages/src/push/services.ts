// A browser chooses the address to which its notifications are posted. The server posts only to the services on a list,
// so that nobody can make it send requests into its own network.

/** The services of Chrome and other browsers that are built on it, Firefox, Safari, and Edge on Windows. */
export const knownPushServices = [
  'fcm.googleapis.com',
  'android.googleapis.com',
  'jmt17.google.com',
  'updates.push.services.mozilla.com',
  '*.push.apple.com',
  '*.notify.windows.com',
];

/** Splits the operator's list into its entries. */
export const splitPushServices = (list: string): string[] =>
  list
    .toLowerCase()
    .split(/[\s,]+/)
    .map((entry) => entry.replace(/\/$/, ''))
    .filter((entry) => entry !== '' && entry !== 'none');

const hostPattern = /^(\*\.)?[a-z\d-]+(\.[a-z\d-]+)+$/;
/** Only a service on the server's own machine may do without TLS. */
const addressPattern = /^(https:\/\/[a-z\d.-]+|http:\/\/(localhost|127\.0\.0\.1))(:\d{1,5})?$/;

export const isPushService = (entry: string): boolean =>
  hostPattern.test(entry) || (addressPattern.test(entry) && URL.canParse(entry));

/** Returns the entry of the list that allows this endpoint, or undefined if none does. */
export function findPushService(endpoint: string, services: readonly string[]): string | undefined {
  const url = URL.canParse(endpoint) ? new URL(endpoint) : undefined;
  if (!url || url.username || url.password) return undefined;
  const isUsualHttps = url.protocol === 'https:' && url.port === '';
  return services.find((service) => {
    if (service.includes('://')) return url.origin === new URL(service).origin;
    return (
      isUsualHttps && (service.startsWith('*.') ? url.hostname.endsWith(service.slice(1)) : url.hostname === service)
    );
  });
}
