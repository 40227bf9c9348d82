// Records a purchase, has it approved, and prints the three figures.
import { hash } from 'node:crypto';
import { connect, throwIfAny } from './api';
import { graphql } from './gql';

const membersQuery = graphql(`
  query Members {
    enterprises(first: 2) {
      nodes {
        id
      }
    }
  }
`);

const recordMutation = graphql(`
  mutation Record($input: RecordJointActionInput!) {
    recordJointAction(input: $input) {
      recordedAction {
        saved {
          amount
        }
        similarActions {
          title
        }
      }
      proposals {
        id
        warnings {
          rule
        }
      }
      userErrors {
        message
      }
    }
  }
`);

// The payload's `query` is answered after the approval, so its figures include the purchase.
const approveMutation = graphql(`
  mutation Approve($input: DecideInput!) {
    decide(input: $input) {
      userErrors {
        message
      }
      query {
        results {
          total {
            saved {
              amount
              currency
            }
            participants {
              k
              n
            }
            kept {
              k
              n
            }
          }
        }
      }
    }
  }
`);

const asCoordinator = connect(process.env.COORDINATOR_TOKEN);
const asTreasurer = connect(process.env.TREASURER_TOKEN);

// The keys and the input come from the invoice, never from the clock. So a second run records nothing new.
const invoiceNumber = 'B-1042';
const invoiceDate = process.env.INVOICE_DATE;
if (!invoiceDate) throw new Error('Set INVOICE_DATE in .env.');

/** Cites an invented paper. A real app sends the file to POST /evidence, which answers with these two fields. */
const cite = (name: string) => ({ uri: `file:${name}.pdf`, sha256: hash('sha256', name) });

const { enterprises } = await asCoordinator(membersQuery, {});
if (!enterprises) throw new Error('This person may not see the members.');

// Two members paid 3,000 birr for 200 bottles. A shop asks 20 birr for one, so they saved 1,000 birr.
const { recordJointAction } = await asCoordinator(recordMutation, {
  input: {
    idempotencyKey: `record-${invoiceNumber}`,
    kind: 'PURCHASE',
    title: 'Bottles',
    happenedAt: invoiceDate,
    settlement: 'OUTSIDE',
    unit: 'piece',
    rows: enterprises.nodes.map(({ id }) => ({ enterpriseId: id, quantity: '100' })),
    amount: { amount: '3000', currency: 'ETB' },
    reference: invoiceNumber,
    evidence: cite(`invoice-${invoiceNumber}`),
    priceAlone: { amount: '20', currency: 'ETB' },
    comparisonEvidence: cite(`shop-receipt-${invoiceNumber}`),
    comparedAt: invoiceDate,
  },
});
const { userErrors, proposals, recordedAction } = recordJointAction;
throwIfAny(userErrors);

// A real app shows these to the treasurer, who then decides. This one prints them and stops.
const warnings = [
  ...proposals.flatMap((proposal) => proposal.warnings).map(({ rule }) => `Warning: ${rule}`),
  ...(recordedAction?.similarActions ?? []).map(({ title }) => `It may repeat "${title}".`),
];
if (Number(recordedAction?.saved?.amount) < 0) warnings.push('It cost more than buying alone.');
if (warnings.length > 0) throw new Error(`The purchase needs a closer look.\n${warnings.join('\n')}`);

const { decide } = await asTreasurer(approveMutation, {
  input: {
    idempotencyKey: `approve-${invoiceNumber}`,
    decisions: proposals.map(({ id }) => ({ proposalId: id, verdict: 'FOR' as const })),
  },
});
throwIfAny(decide.userErrors);
if (!decide.query.results) throw new Error('This person may not see the results.');

const { saved, participants, kept } = decide.query.results.total;
console.log(`Saved: ${saved.amount} ${saved.currency}`);
console.log(`Took part: ${participants.k} of ${participants.n} members`);
console.log(`Kept: ${kept.k} of ${kept.n} commitments`);
