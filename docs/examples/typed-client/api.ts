import type { TypedDocumentString } from './gql/graphql';

/** Returns a function that sends operations as one person. Each operation brings the types of its variables and result. */
export function connect(token: string | undefined) {
  const url = process.env.API_URL;
  if (!url || !token) throw new Error('Set API_URL and both tokens in .env. The demo’s page has these lines.');

  return async <Result, Variables>(
    query: TypedDocumentString<Result, Variables>,
    variables: NoInfer<Variables>,
  ): Promise<Result> => {
    const response = await fetch(url, {
      method: 'POST',
      headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
      body: JSON.stringify({ query, variables }),
    });
    const { data, errors } = (await response.json()) as { data: Result; errors?: Problem[] };
    throwIfAny(errors);
    return data;
  };
}

interface Problem {
  readonly message: string;
}

export function throwIfAny(problems: readonly Problem[] = []): void {
  if (problems.length > 0) throw new Error(problems.map(({ message }) => message).join('\n'));
}
