/** Folds `TitleCorrected`, for a joint action whose state has its title. */
export const withCorrectedTitle = <Action>(
  action: Action,
  { data }: { readonly data: { readonly title: string } },
): Action => ({ ...action, title: data.title });
