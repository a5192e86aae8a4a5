//! Re-exports the identifiers of a lab (`LabId`) and of one of its runs (`RunRef`).
