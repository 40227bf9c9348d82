const reactionsBySignal = new WeakMap<EventTarget, Set<() => void>>();

function runReactions(this: EventTarget): void {
  for (const react of reactionsBySignal.get(this) ?? []) react();
}

/**
 * Calls `react` when the signal aborts. All reactions share one listener. Any number of requests may wait with the
 * signal that stops the server, and Node takes more than ten listeners for a leak.
 * @returns a function that removes the reaction
 */
export function onAbort(signal: AbortSignal, react: () => void): () => void {
  const reactions = reactionsBySignal.get(signal) ?? new Set();
  if (reactions.size === 0) signal.addEventListener('abort', runReactions);
  reactionsBySignal.set(signal, reactions.add(react));
  return () => {
    reactions.delete(react);
    if (reactions.size === 0) signal.removeEventListener('abort', runReactions);
  };
}
