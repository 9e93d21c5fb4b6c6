// The violations of the run as cards, each with the events that led to it; its story, and its results.
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { chainOf, open, ordersOf, stories, type Story } from '../report/stories';
import { select, showChain } from '../report/look';
import { openCard, selected, shownAccount, trace } from '../report/state';
import { NOWHERE } from '../trace/trace';
import { clock } from '../trace/words';
import type { Step, Thread } from '../report/account';
import { Copy } from './copy';
import { Icon } from './icon';
import { Orders } from './orders';
import { Results, StoryLines } from './story';
import { ViewButtons } from './view_buttons';

export function Verdict() {
  const found = stories.value;
  const box = useRef<HTMLElement>(null);
  useLayoutEffect(() => void (box.current!.scrollTop = 0), [trace.value]);
  return (
    <section ref={box} class="verdict" aria-labelledby="verdict-title">
      <div class="acts">
        <h2 id="verdict-title">{heading(found)}</h2>
        <ViewButtons />
      </div>
      {found.map((one, i) => (
        <Card key={i} story={one} number={i} />
      ))}
      {found.length > 0 && <h2>What happened</h2>}
      <StoryLines />
      <Results />
      <Repeat />
    </section>
  );
}

const GAP = 8; // px above an open card

const isExpectation = ({ invariant }: Story) => invariant.startsWith('expect ');

function heading(found: Story[]): string {
  const rules = found.filter((one) => !isExpectation(one)).length;
  if (rules > 0) return `${rules} ${rules === 1 ? 'rule' : 'rules'} violated`;
  return found.length > 0 ? 'An expectation did not hold' : 'What happened';
}

function Card({ story, number }: { story: Story; number: number }) {
  const isOpen = openCard.value === number;
  const box = useRef<HTMLElement>(null);
  useEffect(() => {
    const list = box.current!.parentElement!;
    if (isOpen) list.scrollTop = box.current!.offsetTop - list.offsetTop - GAP;
  }, [isOpen, story]);
  return (
    <article ref={box} class={isOpen ? 'card open' : 'card'} data-invariant={story.invariant}>
      <h3>
        <button
          class="cover"
          aria-expanded={isOpen}
          onClick={() => (isOpen ? (openCard.value = NOWHERE) : open(number))}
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
  const { rule, declared, more, threads } = story;
  const orders = ordersOf(trace.value!, story);
  return (
    <>
      {rule !== '' && (
        <p class="rule">
          <b>The rule:</b> {rule}
        </p>
      )}
      {declared && <p class="declared">Declared by the scenario: it is there to show this.</p>}
      {threads.length > 0 && (
        <div class="acts">
          <button onClick={() => showChain(chainOf(trace.value!, story))}>
            <Icon sign="why" />
            Show the chain
          </button>
          {more > 0 && <span class="quiet">and {more} more; <kbd>v</kbd> goes to the next</span>}
        </div>
      )}
      {orders.length > 0 && <Orders trace={trace.value!} orders={orders} />}
      {threads.map((thread, i) => (
        <Steps key={i} thread={thread} />
      ))}
    </>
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

function Repeat() {
  const { repeat } = shownAccount.value!;
  if (repeat === '') return null;
  return (
    <p class="repeat">
      <span class="quiet">Run it again:</span> <code>{repeat}</code> <Copy text={repeat} label="Copy the command" />
    </p>
  );
}
