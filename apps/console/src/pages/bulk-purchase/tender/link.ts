import { uniq } from 'es-toolkit';

/** A browser keeps the halves for 120 days, the most between the invitation and the award. */
const secondsKept = 120 * 86_400;

/**
 * The halves of a link that a browser has: the one in its address, and the one that another link brought before or that
 * was pasted. The parameter `of` of a link says whose half it is, since several suppliers may share a phone.
 */
export function readHalves({ searchParams }: URL, half: string, cookies: string | null) {
  const whose = /^\w{1,8}$/.exec(searchParams.get('of') ?? '')?.[0] ?? '';
  const [, knownHalves = ''] = new RegExp(`(?:^|; )bid-${whose}=([\\w.-]+)`).exec(cookies ?? '') ?? [];
  // A half has twenty characters and is the last part of a link's path.
  const pastedHalf = /([\w-]{20})(?:\?.*)?$/.exec(searchParams.get('other')?.trim() ?? '')?.[1];
  const halves = uniq([half, pastedHalf ?? [], knownHalves.split('.').filter(Boolean)].flat()).slice(0, 2);
  const cookie = `bid-${whose}=${halves.join('.')}; Path=/enter/bid; Max-Age=${secondsKept}; HttpOnly; SameSite=Lax`;
  return { halves, cookie };
}
