// The violations of the run as cards, each with the events that led to it; its story, and its results.
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { chainOf, followSelection, open, ordersOf, stories, type Story } from '../report/stories';
import { select, showChain } from '../report/look';
import { openCard, selected, shownAccount, trace } from '../report/state';
import { NOWHERE } from '../trace/trace';
import { clock } from '../trace/words';
import type { Step, Thread } from '../report/account';
import { Icon } from './icon';
import { Orders } from './orders';
import { Repeat } from './repeat';
import { Results, StoryLines } from './story';
import { ViewButtons } from './view_buttons';

export function Verdict() {
  const firsts = stories.value.filter(({ turn }) => turn === 0);
  const found = firsts.filter(({ standing }) => standing !== 'tolerated');
  const tolerated = firsts.slice(found.length);
  const unlisted = shownAccount.value!.unlisted_violations ?? 0;
  const box = useRef<HTMLElement>(null);
  useLayoutEffect(() => void (box.current!.scrollTop = 0), [trace.value]);
  useLayoutEffect(followSelection, [selected.value]);
  return (
    <section ref={box} class="verdict" aria-labelledby="verdict-title">
      <div class="acts">
        <h2 id="verdict-title">{heading(found, tolerated.length)}</h2>
        <ViewButtons />
      </div>
      {unlisted > 0 && <p class="quiet">The first violations of each rule are listed; there are {unlisted} more.</p>}
      {found.map((one) => <Card key={one.invariant} first={one} />)}
      {found.length > 0 && <h2>What happened</h2>}
      <StoryLines />
      {tolerated.length > 0 && <h2>Violations that the scenario tolerates</h2>}
      {tolerated.map((one) => <Card key={one.invariant} first={one} />)}
      <Results />
      <Repeat />
    </section>
  );
}

const GAP = 8; // px above an open card

const isExpectation = ({ invariant }: Story) => invariant.startsWith('expect ');

function heading(found: Story[], tolerated: number): string {
  const rules = found.filter((one) => !isExpectation(one)).length;
  const besides = tolerated > 0 ? `, and ${tolerated} tolerated` : '';
  if (rules > 0) return `${rules} ${rules === 1 ? 'rule' : 'rules'} violated${besides}`;
  return found.length > 0 ? 'An expectation did not hold' : 'What happened';
}

/** Shows the violation of its invariant that is open, else the first. */
function Card({ first }: { first: Story }) {
  const opened = stories.value[openCard.value];
  const isOpen = opened?.invariant === first.invariant;
  const story = isOpen ? opened : first;
  const box = useRef<HTMLElement>(null);
  useEffect(() => {
    const list = box.current!.parentElement!;
    const isAtTop = box.current === list.children[1]; // the heading stays in sight
    if (isOpen) list.scrollTop = isAtTop ? 0 : box.current!.offsetTop - list.offsetTop - GAP;
  }, [isOpen, story]);
  return (
    <article ref={box} class={`card ${story.standing}${isOpen ? ' open' : ''}`} data-invariant={story.invariant}>
      <h3>
        <button
          class="cover"
          aria-expanded={isOpen}
          onClick={() => (isOpen ? (openCard.value = NOWHERE) : open(stories.value.indexOf(first)))}
        >
          <Icon sign="violation" />
          <span>{story.invariant.replace(/^expect /, '').replaceAll('_', ' ')}</span>
          <time>{clock(story.at, 3)}</time>
        </button>
      </h3>
      <p class="breach">{story.breach}</p>
      {isOpen && <Inside story={story} />}
    </article>
  );
}

function Inside({ story }: { story: Story }) {
  const { rule, standing, threads } = story;
  const orders = ordersOf(trace.value!, story);
  return (
    <>
      {rule !== '' && (
        <p class="rule">
          <b>The rule:</b> {rule}
        </p>
      )}
      {standing === 'expected' && <p class="declared">Declared by the scenario: it is there to show this.</p>}
      <div class="acts">
        {threads.length > 0 && (
          <button onClick={() => showChain(chainOf(trace.value!, story))}>
            <Icon sign="why" />
            Show the chain
          </button>
        )}
        <Turns story={story} />
      </div>
      {orders.length > 0 && <Orders trace={trace.value!} orders={orders} />}
      {threads.map((thread, i) => (
        <Steps key={i} thread={thread} />
      ))}
    </>
  );
}

/** Leads to the other violations of the same invariant. */
function Turns({ story }: { story: Story }) {
  const same = stories.value.filter(({ invariant }) => invariant === story.invariant);
  if (same.length < 2) return null;
  const go = (way: number): void => open(stories.value.indexOf(same.at((story.turn + way) % same.length)!));
  return (
    <span class="acts turns">
      <button aria-label="Previous violation of this rule" onClick={() => go(-1)}>‹</button>
      <span class="quiet">{story.turn + 1} of {same.length} listed</span>
      <button aria-label="Next violation of this rule" onClick={() => go(1)}>›</button>
    </span>
  );
}

function Steps({ thread }: { thread: Thread }) {
  return (
    <div class="thread">
      <h4>{thread.title}</h4>
      <ol class="steps">
        {thread.steps.map((step, i) => (
          <StepLine key={i} step={step} />
        ))}
      </ol>
    </div>
  );
}

function StepLine({ step }: { step: Step }) {
  const { place } = step;
  const classes = [step.witness && 'witness', place !== null && place === selected.value && 'now'].filter(Boolean);
  return (
    <li class={classes.join(' ')}>
      <time>{clock(step.at, 3)}</time>
      {place === null ? <span>{step.text}</span> : <button onClick={() => select(place)}>{step.text}</button>}
    </li>
  );
}
