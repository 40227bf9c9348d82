import { uniq } from 'es-toolkit';

// A supplier gets two links from two people, and each link has one half of a secret. The supplier needs both halves to
// bid. So the browser keeps the half of the first link in a cookie until the second link is opened.

/** A browser keeps the halves for 120 days, the longest time between the invitation and the award. */
const cookieSeconds = 120 * 86_400;

/**
 * Returns the last characters of the supplier's id, from the parameter `of`. They are part of the cookie's name, so
 * that suppliers that share a phone each get their own cookie.
 */
function readSupplierTag({ searchParams }: URL): string {
  const tag = searchParams.get('of') ?? '';
  return /^\w{1,8}$/.test(tag) ? tag : '';
}

/** The halves that earlier links left in the cookie, whose value is `<half>` or `<half>.<half>`. */
function readStoredHalves(cookies: string | null, cookieName: string): string[] {
  const cookiePattern = new RegExp(`(?:^|; )${cookieName}=([\\w.-]+)`);
  const value = cookiePattern.exec(cookies ?? '')?.[1] ?? '';
  return value.split('.').filter(Boolean);
}

/** The half of a link that was pasted into the field `other`. It is the last twenty characters of the link's path. */
function readPastedHalf({ searchParams }: URL): string | undefined {
  const pastedLink = searchParams.get('other')?.trim() ?? '';
  return /([\w-]{20})(?:\?.*)?$/.exec(pastedLink)?.[1];
}

/**
 * Returns up to two halves that the browser has, and the cookie that keeps them.
 * @param half the half in the present address
 */
export function readHalves(address: URL, half: string, cookies: string | null) {
  const cookieName = `bid-${readSupplierTag(address)}`;
  const candidates = [half, readPastedHalf(address), ...readStoredHalves(cookies, cookieName)];
  const halves = uniq(candidates.filter((candidate) => candidate !== undefined)).slice(0, 2);
  const cookie = `${cookieName}=${halves.join('.')}; Path=/enter/bid; Max-Age=${cookieSeconds}; HttpOnly; SameSite=Lax`;
  return { halves, cookie };
}
