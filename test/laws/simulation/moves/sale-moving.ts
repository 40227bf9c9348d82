// A promise is moved to the right member.
import * as domain from '@jointly/domain';
import { paper, testAssociation } from '@jointly/domain/testing';
import { members } from '../founding';
import type { Play } from '../play';

export function movePromise(play: Play, saleId: string): void {
  const { promises } = play.world.state<domain.Sale>(domain.jointSaleStream(testAssociation, saleId));
  const enterpriseId = play.dice.pick(members.filter((id) => !promises.has(id)).toReversed());
  const fromEnterpriseId = play.dice.pick(members.filter((id) => promises.has(id)).toReversed());
  play.officer(domain.MoveSalePromise, { saleId, fromEnterpriseId, enterpriseId, evidence: paper });
}
