import { graphql } from '../../../api/graphql';

export const confirmationFields = graphql(`
  fragment HandOutsToConfirmFields on OrderRound {
    handOutsToConfirm {
      quantity
      isEmpties
      enterprise {
        id
        name
      }
      article {
        code
        name
        unit
      }
      persons {
        id
        name
      }
    }
  }
`);
