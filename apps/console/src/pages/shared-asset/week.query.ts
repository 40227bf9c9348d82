import { graphql } from '../../api/graphql';

export const weekFields = graphql(`
  fragment WeekFields on CalendarWeek {
    days {
      span {
        start
        end
      }
      open {
        start
        end
      }
      free {
        start
        end
      }
      freePieces {
        start
        end
        pieces
      }
      entries {
        of
        start
        end
      }
    }
  }
`);
