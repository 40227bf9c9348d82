/** The price or the promise for one grade. */
export const inGrade = <One extends { readonly grade: string }>(all: readonly One[] | undefined, grade: string) =>
  all?.find((one) => one.grade === grade);
