import { days, later, type PersonId, type StreamId } from '@jointly/kernel';
import * as campaigns from '../kinds/campaign';
import type { BudgetLine, Campaign } from '../kinds/campaign';
import {
  BridgeGrant,
  CloseFunding,
  OpenFunding,
  Pledge,
  RecordGrant,
  WithdrawGrant,
  type FundingHistory,
} from '../funding';
import { campaignStream, fundingStream, supplierStream } from '../framework/streams';
import { delegateOf, etb, memberId, secondTreasurer, supplierId, treasurer } from './cast';
import { oilCluster, paper, supplierRegistered } from './parties';
import { Story, type AssociationSetting } from './story';
import { idIn, testAssociation, type Answer } from './world';

/** The supplier record of the municipality, which pays a grant. */
export const municipality = 'supplier_municipality';

/**
 * Members go to a fair together. A stand of its own would cost each of them 900. `does` sends a command that must be
 * accepted, and `tries` one that may be refused.
 */
export class CampaignStory extends Story<'campaignId' | 'actionId'> {
  readonly id: string;

  /** With `fair`, it is opened the short way, and its budget of 900 is approved. */
  constructor(setting?: AssociationSetting, fair?: campaigns.FairTerms) {
    super(setting);
    this.world.tell(supplierStream(testAssociation, municipality), supplierRegistered(municipality));
    const opening = { clusterId: oilCluster, title: 'Fair of Quito', purpose: 'To find buyers.' };
    const lines = [{ name: 'Stands', amount: etb(900), alone: etb(400) }];
    const opened = fair
      ? this.does(campaigns.OpenFair, { ...opening, ...fair, lines, evidence: paper })
      : this.does(campaigns.OpenCampaign, { ...opening, salesRule: 'Ordered at the fair.' });
    this.id = idIn(opened, 'campaignId');
    if (fair) this.approves(opened);
  }

  /** These ids are added to every command of the story. */
  override get named() {
    return { campaignId: this.id, actionId: this.id };
  }

  override get stream(): StreamId {
    return campaignStream(testAssociation, this.id);
  }

  get campaign(): Campaign {
    return this.world.state(this.stream);
  }

  get fund(): FundingHistory {
    return this.world.state(fundingStream(testAssociation, this.id));
  }

  /** The total of the campaign's ledger accounts. */
  get left(): number {
    return this.balance(new RegExp(`:campaign:${this.id}$`));
  }

  proposes(...lines: BudgetLine[]): Answer {
    return this.tries(campaigns.ProposeCampaignBudget, { lines, assetIds: [], evidence: paper });
  }

  approves(proposed: Answer, actor: PersonId = treasurer): Answer {
    return this.tries(campaigns.ApproveCampaignBudget, { budgetId: idIn(proposed, 'budgetId') }, actor);
  }

  /** Proposes and approves a budget for stands, and for posters that no member would print alone. */
  budgets(stands: number, posters = 0): this {
    const lines = [
      { name: 'Stands', amount: etb(stands), alone: etb(900) },
      { name: 'Posters', amount: etb(posters) },
    ];
    this.approves(this.proposes(...lines));
    return this;
  }

  /** Each member pledges the same amount, and the municipality gives the rest. All of it is called at once. */
  raises(birr: number, given: number, more: object = {}): this {
    const closesAt = later(this.world.now, days(10));
    this.does(OpenFunding, { target: etb(birr * this.members.length + given), closesAt });
    for (const enterpriseId of this.members)
      this.does(Pledge, { enterpriseId, amount: etb(birr) }, delegateOf(enterpriseId));
    if (given > 0) this.grants(given, more);
    this.does(CloseFunding, {});
    return this;
  }

  joins(count: number, birr = 225): this {
    for (const enterpriseId of this.members.slice(0, count))
      this.does(Pledge, { enterpriseId, amount: etb(birr) }, delegateOf(enterpriseId));
    return this;
  }

  /** Records a grant by the municipality, which gets money back before any member does. Returns the grant's id. */
  grants(birr: number, more: object = {}): string {
    const grant = { grantor: 'Municipality', grantorId: municipality, goesBack: 'FIRST', evidence: paper } as const;
    return idIn(this.does(RecordGrant, { ...grant, amount: etb(birr), ...more }), 'grantId');
  }

  /** Records who advances the grant: a member's delegate for the member, a coordinator for others. */
  bridges(partyId?: string, actor?: PersonId): Answer {
    const member = this.members.find((id) => id === partyId);
    const [grantId] = this.fund.fundings.last()!.grants.keys();
    const who = partyId === undefined ? {} : { partyId };
    return this.tries(
      BridgeGrant,
      { grantId: grantId!, ...who, evidence: paper },
      actor ?? (member && delegateOf(member)),
    );
  }

  withdrawsGrant(): Answer {
    const [grantId] = this.fund.fundings.last()!.grants.keys();
    return this.tries(WithdrawGrant, { grantId: grantId!, reason: 'The council voted it down.' });
  }

  /** A treasurer records a cost on a line of the budget. */
  spends(birr: number, line = 'Stands'): Answer {
    const cost = { line, amount: etb(birr), supplierId, evidence: paper };
    return this.tries(campaigns.RecordCampaignCost, cost, treasurer);
  }

  /** Another officer approves what the first one recorded. */
  agrees(cost: Answer, actor: PersonId = secondTreasurer): Answer {
    return this.tries(campaigns.ApproveCampaignCost, { costId: idIn(cost, 'costId') }, actor);
  }

  voids(cost: Answer): Answer {
    return this.tries(campaigns.VoidCampaignCost, { costId: idIn(cost, 'costId'), reason: 'Billed twice.' });
  }

  /** A member, given by its number, reports what it sold because of the campaign. */
  sells(member: number, birr: number): Answer {
    const enterpriseId = memberId(member);
    return this.tries(campaigns.ReportCampaignSales, { enterpriseId, amount: etb(birr) }, delegateOf(enterpriseId));
  }

  verifies(member: number, birr: number, actor: PersonId): Answer {
    return this.tries(campaigns.VerifyCampaignSales, { enterpriseId: memberId(member), amount: etb(birr) }, actor);
  }

  /** Ends the campaign. By default, each member had a stand. */
  ends(reason?: string, enterpriseIds = this.members): Answer {
    return this.tries(campaigns.EndCampaign, reason === undefined ? { enterpriseIds: [...enterpriseIds] } : { reason });
  }
}
