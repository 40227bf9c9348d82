import type { Item } from './item';

/** Folds `TitleCorrected`, for a joint action whose state has its title. */
export const withCorrectedTitle = <Action>(
  action: Action,
  { data }: { readonly data: { readonly title: string } },
): Action => ({ ...action, title: data.title });

/** Folds `TextEdited`, for a joint action that buys or sells one item. */
export function withEditedText<Action extends { readonly item: Item }>(
  action: Action,
  { data: { edited, text } }: { readonly data: { readonly edited: string; readonly text: string } },
): Action {
  if (edited === 'COLLECTION') return { ...action, collection: text };
  const field = edited === 'GOODS' ? 'name' : 'specification';
  return { ...action, item: { ...action.item, [field]: text } };
}

/** Folds `ClusterCorrected`. */
export const withCorrectedCluster = <Action>(
  action: Action,
  { data }: { readonly data: { readonly clusterId: string } },
): Action => ({ ...action, clusterId: data.clusterId });
