// Every machine of a pool asks the same questions about the whole pool. Answering each once keeps a plan linear in the pool's size.

/** A long rolling update has new facts in every round, so old answers must go. */
const keptAnswers = 64;

/** A cache of the most recently used answers. The key must determine the answer. */
export function recentAnswers<T>(): (key: string, compute: () => T) => T {
  const answers = new Map<string, T>();
  return (key, compute) => {
    const answer = answers.has(key) ? (answers.get(key) as T) : compute();
    answers.delete(key);
    answers.set(key, answer);
    if (answers.size > keptAnswers) answers.delete(answers.keys().next().value as string);
    return answer;
  };
}

/** Computes once for each object, which must not be modified afterwards. */
export function perObject<K extends object, T>(compute: (key: K) => T): (key: K) => T {
  const answers = new WeakMap<K, T>();
  return (key) => {
    if (!answers.has(key)) answers.set(key, compute(key));
    return answers.get(key) as T;
  };
}
