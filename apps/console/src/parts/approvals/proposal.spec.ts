import { proposalFields } from './proposal';

describe('The GraphQL fields that approval pages load for a proposal', () => {
  it('include changes, and not the incomplete terms', () => {
    expect(proposalFields).toMatch(/\bchanges \{/);
    expect(proposalFields).not.toMatch(/\bterms \{/);
  });
});
