# lesson-controls
