/** A supplier's link, with the halves that its browser has. Two people each sent one half, and both are needed. */
export interface BidLink {
  readonly association: string;
  readonly purchaseId: string;
  readonly halves: readonly string[];
}

export interface Receipt {
  readonly at: string;
  /** Absent if the bid was withdrawn. */
  readonly code?: string;
}

/** What a supplier reads behind its link. It never says whether there is a bid. */
export interface Invitation {
  readonly association: string;
  readonly timeZone: string;
  readonly title: string;
  readonly item: { readonly name: string; readonly unit: string };
  /** The approximate quantity. */
  readonly about: string;
  /** The quantity in one package, if members buy whole packages. */
  readonly packSize?: string | undefined;
  readonly currency: string;
  readonly currencies?: readonly { readonly currency: string }[];
  readonly specification?: string | undefined;
  readonly delivery: string;
  readonly closesAt: string;
  readonly answers: readonly { readonly question: string; readonly answer: string }[];
  /** Whether all suppliers are told the winning price. */
  readonly tellsPrice?: boolean;
  /** When the data was restored from a backup while bids were sealed. */
  readonly restoredAt?: string | null;
  /** Whether bids are taken now. */
  readonly takes: boolean;
  /** `OVER`: the purchase ended without an award. */
  readonly result: 'SEALED' | 'OPENED' | 'WON' | 'LOST' | 'OVER';
  readonly winningPrice?: { readonly amount: string; readonly currency: string };
}

/** A browser keeps the halves for 120 days, the most between the invitation and the award. */
const secondsKept = 120 * 86_400;

/**
 * The halves of a link that a browser has: the one in its address, and the one that another link brought before or that
 * was pasted. The parameter `of` of a link says whose half it is, since several suppliers may share a phone.
 */
export function halvesIn({ searchParams }: URL, half: string, cookies: string | null) {
  const whose = /^\w{1,8}$/.exec(searchParams.get('of') ?? '')?.[0] ?? '';
  const [, knownHalves = ''] = new RegExp(`(?:^|; )bid-${whose}=([\\w.-]+)`).exec(cookies ?? '') ?? [];
  // A half has twenty characters and is the last part of a link's path.
  const pastedHalf = /([\w-]{20})(?:\?.*)?$/.exec(searchParams.get('other')?.trim() ?? '')?.[1];
  const halves = [...new Set([half, pastedHalf ?? [], knownHalves.split('.').filter(Boolean)].flat())].slice(0, 2);
  const cookie = `bid-${whose}=${halves.join('.')}; Path=/enter/bid; Max-Age=${secondsKept}; HttpOnly; SameSite=Lax`;
  return { halves, cookie };
}
