//! The course's progress, as one bar for each chapter.

use yew::prelude::*;

/// Draws steps done and steps in all. The text beside the bars says the same to a screen reader.
pub fn course_bars(progress: &[(usize, usize)]) -> Html {
    let bar = |(done, of): &(usize, usize)| {
        html! { <progress max={of.to_string()} value={done.to_string()} /> }
    };
    html! { <span class="course-bars" aria-hidden="true">{ for progress.iter().map(bar) }</span> }
}
