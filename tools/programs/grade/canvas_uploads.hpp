// Canvas puts the files of all students side by side, each as STUDENT_ID_UPLOAD_NAME.
#pragma once

#include "tools/programs/grade/submissions.hpp"

namespace tools {

// Makes one submission of each student's files, if there are several. It is a new folder in `into`, where they have
// the names that their author gave them. Returns the files that it has copied. Throws BadInput.
Paths gather_uploads(Submissions& found, const std::filesystem::path& into);

}  // namespace tools
