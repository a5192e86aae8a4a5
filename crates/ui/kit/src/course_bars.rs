//! The course's progress, as one bar for each chapter.

use yew::prelude::*;

/// Draws a bar for each pair of completed and total steps. Screen readers skip the bars and read the text beside them.
pub fn course_bars(progress: &[(usize, usize)]) -> Html {
    let bar = |(done, of): &(usize, usize)| {
        html! { <progress max={of.to_string()} value={done.to_string()} /> }
    };
    html! { <span class="course-bars" aria-hidden="true">{ for progress.iter().map(bar) }</span> }
}
