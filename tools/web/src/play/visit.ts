// What an entry of the browser's history remembers beside its address, for reloads, Back and Forward.

export interface Visit {
  /** The key of the draft in the editor; '' if there is none. */
  draft?: string;
  /** The scenario of the address has run here, so it runs again without a question. */
  hasRun?: boolean;
}

/** null: the address is new, such as that of a link. */
export const currentVisit = (): Visit | null => history.state as Visit | null;

export function noteInVisit(news: Visit): void {
  history.replaceState({ ...currentVisit(), ...news }, '');
}
