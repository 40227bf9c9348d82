import { graphql } from '../../../api/graphql';
import { figureFields } from '../extras/figures.query';
import { takingFields } from '../extras/takings.query';

/** The figures, takings and hand-outs that somebody has to accept or confirm before they are billed. */
export const confirmationFields = graphql(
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
