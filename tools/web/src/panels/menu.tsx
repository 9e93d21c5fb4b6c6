// A button that opens a menu; Escape or a click elsewhere closes it.
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { Icon } from './icon';

/** `closes`: a choice closes it, too. */
export function Menu({ label, closes, children }: { label: string; closes?: boolean; children: ComponentChildren }) {
  const box = useRef<HTMLDetailsElement>(null);
  const [isOpen, setOpen] = useState(false); // a closed menu renders no items: there may be thousands
  useEffect(() => {
    const close = (event: Event): void => {
      const escaped = event instanceof KeyboardEvent && event.key === 'Escape';
      const outside = event.type === 'pointerdown' && !box.current!.contains(event.target as Node);
      if (!box.current!.open || !(escaped || outside)) return;
      if (escaped) {
        event.stopPropagation();
        box.current!.querySelector('summary')!.focus();
      }
      box.current!.open = false;
    };
    document.addEventListener('keydown', close, true);
    document.addEventListener('pointerdown', close);
    return () => {
      document.removeEventListener('keydown', close, true);
      document.removeEventListener('pointerdown', close);
    };
  }, []);
  const onChoice = (event: Event): void => {
    if (!closes || (event.target as HTMLElement).closest('button') === null) return;
    if (box.current === null) return; // the choice has removed the menu
    box.current.querySelector('summary')!.focus();
    box.current.open = false;
  };
  return (
    <details class="menu" ref={box} onToggle={() => setOpen(box.current!.open)}>
      <summary>
        {label} <Icon sign="down" />
      </summary>
      {isOpen && <div class="choices" onClick={onChoice}>{children}</div>}
    </details>
  );
}
