// Builds the document of a consortium from the state that decisions are based on.
import {
  consortiumPhase,
  withdrawableClaim,
  withdrawableDecisions,
  type Consortium,
  type Guarantee,
} from '@jointly/domain';
import { pick, sum, uniq } from 'es-toolkit';
import { ifSet, money } from '@jointly/kernel';
import type { ConsortiumDocument } from './documents';

/** @param since the number of the consortium's first event */
export function toConsortiumDocument(consortium: Consortium, since: number): ConsortiumDocument {
  const { consortiumId: id, enterpriseId, registrationNumber, exchange, officers, signatures, shares } = consortium;
  const { rules, law, version, accounts } = consortium;
  return {
    id,
    ...pick(consortium, ['clusterId', 'title', 'registrationDueAt', 'currency']),
    rules: [...rules],
    law: [...law],
    statutesVersion: version,
    since,
    phase: consortiumPhase({ ...consortium, signed: signatures.size, officers: officers.size }),
    enterpriseId: enterpriseId ?? null,
    ...ifSet({ registrationNumber, exchange }),
    officers: [...officers].map(([personId, { office }]) => ({ personId, office })),
    members: shares.size,
    shares: sum([...shares.values()]),
    accounts: accounts ?? null,
    ...listGuarantees(consortium),
    withdrawableDecisions: listWithdrawableDecisions(consortium),
    relations: listRelations(consortium),
    signatures: listSignatures(consortium),
    correctableShares: listCorrectableShares(consortium),
  };
}

function listGuarantees(consortium: Consortium) {
  const { guarantees, earlierGuarantees, currency } = consortium;
  const toEntry = (id: string, { claimed, loss: _, ...guarantee }: Guarantee) => ({
    id,
    ...guarantee,
    claimed: claimed ?? null,
    isClaimWithdrawable: withdrawableClaim(consortium)?.guaranteeId === id,
    earlierDebt: earlierGuarantees?.get(id)?.debt ?? null,
  });
  // A repaid guarantee is removed from `guarantees`. `earlierGuarantees` still has its version before the repayment.
  const repaidEntries = [...(earlierGuarantees ?? [])].filter(([id]) => !guarantees.has(id));
  return {
    guarantees: [...guarantees].map(([id, guarantee]) => toEntry(id, guarantee)),
    repaidGuarantees: repaidEntries.map(([id, guarantee]) => ({ ...toEntry(id, guarantee), debt: money(0, currency) })),
  };
}

/** Lists the officers' decisions on money that can still be withdrawn, the newest first. */
function listWithdrawableDecisions(consortium: Consortium): ConsortiumDocument['withdrawableDecisions'] {
  const decisions = [];
  for (const [id, { subject, amount, supplierId, purpose, payee }] of withdrawableDecisions(consortium)) {
    if (amount) decisions.push({ id, subject, amount, ...ifSet({ supplierId, purpose, payee }) });
  }
  return decisions.toReversed();
}

function listRelations({ relations }: Consortium): ConsortiumDocument['relations'] {
  return [...relations]
    .filter(([, relation]) => Object.keys(relation).length > 0)
    .map(([enterpriseId, relation]) => ({ enterpriseId, ...relation }));
}

function listSignatures({ signatures, status, signedFrom }: Consortium): ConsortiumDocument['signatures'] {
  const oldestValidVersion = signedFrom ?? 1;
  return [...signatures].map(([enterpriseId, signature]) => ({
    enterpriseId,
    shares: signature.shares,
    ...ifSet({ sellerId: signature.sellerId }),
    isAgreed: signature.agreed === true,
    isOutdated: status === 'PROPOSED' && signature.version < oldestValidVersion,
  }));
}

/** Lists the members whose number of shares can still be corrected, each with its present number. */
function listCorrectableShares({ status, charges, shares }: Consortium): ConsortiumDocument['correctableShares'] {
  if (status !== 'FOUNDED') return [];
  const correctableCharges = charges.valueSeq().filter(({ isCorrectable }) => isCorrectable);
  const memberIds = uniq([...correctableCharges].map(({ enterpriseId }) => enterpriseId));
  return memberIds.map((enterpriseId) => ({ enterpriseId, shares: shares.get(enterpriseId, 0) }));
}
