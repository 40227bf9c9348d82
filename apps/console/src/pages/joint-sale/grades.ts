/** Finds the price or the promise for one grade, which is a class of quality such as "Grade A". */
export function findForGrade<Entry extends { readonly grade: string }>(
  entries: readonly Entry[] | undefined,
  grade: string,
) {
  return entries?.find((entry) => entry.grade === grade);
}
