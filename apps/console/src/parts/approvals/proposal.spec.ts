import { proposalFields } from './proposal';

describe('The GraphQL fields that approval pages load for a proposal', () => {
  it('include the field `changes`, and not the field `terms`', () => {
    expect(proposalFields).toMatch(/\bchanges \{/);
    expect(proposalFields).not.toMatch(/\bterms \{/);
  });
});
