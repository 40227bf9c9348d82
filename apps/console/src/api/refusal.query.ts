import { graphql } from './graphql';

/** What a page needs to word a refusal in the reader's language. */
export const refusalFields = graphql(`
  fragment RefusalFields on UserError {
    code
    message
    values {
      name
      text
    }
  }
`);
