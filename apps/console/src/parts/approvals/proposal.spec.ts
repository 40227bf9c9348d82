import { proposalFields } from './proposal';

describe('What pages ask of a proposal to decide on it', () => {
  it('has its changes, and not its terms, which list only some of them', () => {
    expect(proposalFields).toMatch(/\bchanges \{/);
    expect(proposalFields).not.toMatch(/\bterms \{/);
  });
});
