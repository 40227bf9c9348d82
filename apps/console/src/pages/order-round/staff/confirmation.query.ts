import { graphql } from '../../../api/graphql';
import { figureFields } from '../extras/figures.query';
import { takingFields } from '../extras/takings.query';

/** What waits for somebody's word before it is billed. */ export const confirmationFields = graphql(
  `
    fragment HandOutsToConfirmFields on OrderRound {
      ...FiguresToAcceptFields
      ...TakingsToConfirmFields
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
  `,
  [figureFields, takingFields],
);
