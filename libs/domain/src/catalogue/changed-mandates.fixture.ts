// Stories in which an approval changes who may act for the association or for an enterprise.
import { days, later } from '@jointly/kernel';
import { GrantRole } from '../parties/association/officers';
import { JoinEntries } from '../parties/duplicates';
import { AppointDelegate } from '../parties/enterprise/mandates';
import { AppointByRequest } from '../parties/joining/mandates';
import { ElectLeader, FormNetwork, JoinNetwork } from '../parties/network';
import { PrepareSignInSheet } from '../parties/sign-in/commands';
import {
  AssetStory,
  custodian,
  delegateOf,
  etb,
  hawi,
  identityOf,
  idIn,
  memberId,
  morning,
  oilCluster,
  paper,
  PurchaseStory,
} from '../testing';

const enterpriseId = memberId(1);
const inAYear = later(morning, days(365));
const withHawi = () => new AssetStory().knows(hawi);

export const storiesOfMandates = {
  'a role, a mandate and codes'() {
    const story = withHawi();
    story.does(GrantRole, { personId: hawi, role: 'CDA', end: inAYear, clusterIds: [oilCluster] });
    const mandate = { enterpriseId, personId: custodian, identity: identityOf(custodian), end: inAYear };
    story.does(AppointDelegate, { ...mandate, scopes: ['COMMIT', 'VOTE'], evidence: paper });
    story.does(AppointByRequest, { enterpriseId, personId: custodian, requestId: 'request_1', lapsesAt: inAYear });
    story.does(PrepareSignInSheet, { personIds: [hawi, custodian], expiresAt: later(morning, days(9)) });
    return story;
  },
  'two entries of one enterprise'() {
    const story = new PurchaseStory();
    const originalId = story.members[0]!;
    const duplicateId = story.members[1]!;
    story.does(JoinEntries, { duplicateId, originalId, personIds: [delegateOf(duplicateId)], enterpriseIds: [] });
    return story;
  },
  'a network and its leader'() {
    const story = withHawi();
    const [networkId, otherId] = ['Bonanza', 'Alegría'].map((name) =>
      idIn(story.does(FormNetwork, { name }), 'networkId'),
    );
    story.does(JoinNetwork, { networkId: networkId!, enterpriseId, evidence: paper });
    const term = { scopes: ['COMMIT' as const], most: etb(1_000), end: inAYear };
    story.does(ElectLeader, { networkId: otherId!, personId: hawi, ...term, evidence: paper });
    return story;
  },
};
