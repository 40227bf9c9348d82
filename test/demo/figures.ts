const figures = `{
  trialBalance { account balance { amount } }
  openItems { id open { amount } standing dueAt }
  jointActions(first: 50) { nodes { id stage } }
  savings { basis realised { saving { amount } rate } }
  enterprises(first: 100) {
    nodes { id reliability { expected n } savings { basis realised { saving { amount } } } }
  }
}`;

/** The books, stages and indicators of an association, as its treasurer and its coordinator see them at a server. */
export async function figuresAt(url: string, tokens: Readonly<Record<string, string>>): Promise<object[]> {
  const answers: object[] = [];
  for (const role of ['treasurer', 'coordinator']) {
    const headers = { 'content-type': 'application/json', authorization: `Bearer ${tokens[role]}` };
    const answer = await fetch(`${url}/graphql`, { method: 'POST', headers, body: JSON.stringify({ query: figures }) });
    const { data, errors } = (await answer.json()) as { data: object; errors?: unknown };
    if (errors) throw new Error(JSON.stringify(errors));
    answers.push(data);
  }
  return answers;
}
